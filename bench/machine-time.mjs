/** The time in milliseconds on a monotonic clock that all processes on the machine share. */
export const machineTime = () => Number(process.hrtime.bigint()) / 1e6
