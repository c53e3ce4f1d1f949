// The module that `holdfast work` loads.
import { defineJob, handle } from 'holdfast'

export default [handle(defineJob('double'), (input) => input * 2)]
