/**
 * `holdfast/nest`: mounts the dashboard in NestJS. Call `app.use('/jobs', dashboard(hf, { authorize }))` in `main.ts`,
 * or call the handler from a controller to put it behind guards.
 */
export { dashboard, type MountOptions } from './express.ts'
