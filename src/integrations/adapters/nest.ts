/**
 * `holdfast/nest`: the NestJS module, its decorators and the dashboard adapter. This entry point loads Nest only when
 * the module is registered, and its types do not refer to Nest, so the dashboard adapter works without the package.
 */
export type { MountOptions } from './mount.ts'
export { dashboard } from './nest/dashboard.ts'
export type { BatchHandlerOptions, HandlerDecorator, JobHandlerOptions } from './nest/decorators.ts'
export { BatchHandler, EntityHandler, InjectHoldfast, JobHandler } from './nest/decorators.ts'
export type { HealthIndicatorResult } from './nest/health-indicator.ts'
export { HoldfastHealthIndicator } from './nest/health-indicator.ts'
export { HoldfastModule } from './nest/module.ts'
export type {
  HoldfastModuleAsyncOptions,
  HoldfastModuleOptions,
  HoldfastOptionsFactory,
  ModuleWorkerOptions,
} from './nest/options.ts'
export { HOLDFAST, HOLDFAST_OPTIONS } from './nest/options.ts'
export { threadModule } from './nest/thread-module.ts'
export { HoldfastWorkers } from './nest/workers.ts'
