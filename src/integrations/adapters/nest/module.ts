/** `HoldfastModule` and its providers. */
import { randomUUID } from 'node:crypto'
import type { DynamicModule, FactoryProvider, Provider, Type } from '@nestjs/common'
import type { ModulesContainer } from '@nestjs/core'
import { connect, type Holdfast } from '../../../client/client.ts'
import { invalidArgument } from '../../../core/errors.ts'
import { refuseUnknown } from '../../../core/options/config.ts'
import { createLogger, type Logger } from '../../../core/telemetry.ts'
import { HoldfastHealthIndicator } from './health-indicator.ts'
import { createHookModules, Lifecycle } from './lifecycle.ts'
import { loadNest, type Nest } from './load-nest.ts'
import {
  HOLDFAST,
  HOLDFAST_OPTIONS,
  type HoldfastModuleAsyncOptions,
  type HoldfastModuleOptions,
  type HoldfastOptionsFactory,
  parseModuleOptions,
} from './options.ts'
import { HoldfastWorkers } from './workers.ts'

const ASYNC_OPTIONS = new Set(['imports', 'inject', 'useFactory', 'useClass', 'useExisting'])
/** Nest's methods for pino's levels 10 to 60. Early releases of Nest 10 have no `fatal`. */
const LOG_METHODS = ['verbose', 'debug', 'log', 'warn', 'error', 'error'] as const

/**
 * A global Nest module that connects to a store, and runs the `@JobHandler()` methods of all providers. Import it once,
 * in the root module. It provides the client, `HoldfastWorkers` and `HoldfastHealthIndicator`.
 */
// biome-ignore lint/complexity/noStaticOnlyClass: Nest identifies a module by its class.
export class HoldfastModule {
  /** Registers the module with fixed options. Put the result in `imports`. You do not need to await it. */
  static forRoot(options: HoldfastModuleOptions): Promise<{ module: typeof HoldfastModule }> {
    // A factory keeps Nest 10 from serializing the options, which can hold a database pool, to identify the module.
    return HoldfastModule.forRootAsync({ useFactory: () => options })
  }

  /** Registers the module with options that depend on other providers, such as `ConfigService`. */
  static forRootAsync(options: HoldfastModuleAsyncOptions): Promise<{ module: typeof HoldfastModule }> {
    refuseUnknown(options, ASYNC_OPTIONS, 'forRootAsync')
    return createModule(createOptionsProviders(options), options.imports ?? [])
  }
}

function createOptionsProviders(options: HoldfastModuleAsyncOptions): Provider[] {
  const { useFactory, useClass, useExisting, inject = [] } = options
  if ([useFactory, useClass, useExisting].filter((each) => each !== undefined).length !== 1)
    throw invalidArgument('forRootAsync', 'expected exactly one of useFactory, useClass and useExisting')
  if (useFactory !== undefined) return [{ provide: HOLDFAST_OPTIONS, useFactory, inject } as FactoryProvider]
  const createOptions = (factory: HoldfastOptionsFactory): unknown => {
    if (typeof factory?.createHoldfastOptions === 'function') return factory.createHoldfastOptions()
    const field = useClass === undefined ? 'useExisting' : 'useClass'
    throw invalidArgument(`forRootAsync.${field}`, 'expected a provider with a createHoldfastOptions() method')
  }
  const provider = { provide: HOLDFAST_OPTIONS, useFactory: createOptions, inject: [(useClass ?? useExisting) as Type] }
  return useClass === undefined ? [provider] : [provider, useClass as Type]
}

async function createModule(
  optionsProviders: readonly Provider[],
  imports: readonly object[],
): Promise<DynamicModule & { module: typeof HoldfastModule }> {
  const nest = await loadNest()
  const connected = new WeakSet<Holdfast>()
  const createClient = async (options: HoldfastModuleOptions, modules: ModulesContainer): Promise<Holdfast> => {
    if ([...modules.values()].filter(({ metatype }) => metatype === HoldfastModule).length > 1)
      throw invalidArgument('HoldfastModule', 'the module is imported twice. Import it only in the root module')
    const { url, connectOptions } = parseModuleOptions(options)
    const hf = await connect(url, { ...connectOptions, logger: connectOptions.logger ?? createNestLogger(nest) })
    connected.add(hf)
    return hf
  }
  const createLifecycle = (hf: Holdfast, options: HoldfastModuleOptions, modules: ModulesContainer): Lifecycle =>
    new Lifecycle({ nest, modules, hf, settings: parseModuleOptions(options), ownsClient: connected.has(hf) })
  const providers: FactoryProvider[] = [
    { provide: HOLDFAST, useFactory: createClient, inject: [HOLDFAST_OPTIONS, nest.core.ModulesContainer] },
    {
      provide: Lifecycle,
      useFactory: createLifecycle,
      inject: [HOLDFAST, HOLDFAST_OPTIONS, nest.core.ModulesContainer],
    },
    { provide: HoldfastWorkers, useFactory: (source: Lifecycle) => new HoldfastWorkers(source), inject: [Lifecycle] },
    {
      provide: HoldfastHealthIndicator,
      useFactory: (hf: Holdfast) => new HoldfastHealthIndicator(hf),
      inject: [HOLDFAST],
    },
  ]
  return {
    module: HoldfastModule,
    global: true,
    imports: [...(imports as DynamicModule[]), ...createHookModules(nest)],
    // Nest 10 merges modules whose metadata looks equal, which would hide a second registration.
    providers: [...optionsProviders, ...providers, { provide: 'registration', useValue: randomUUID() }],
    exports: providers.map(({ provide }) => provide),
  }
}

/**
 * Forwards Holdfast's log lines to Nest's logger. `HOLDFAST_LOG` sets the level, as for the default logger. Nest then
 * applies its own log levels.
 */
function createNestLogger({ common }: Nest): Logger {
  const logger = new common.Logger('Holdfast')
  const write = (line: string): void => {
    const { level, msg = '', time: _time, pid: _pid, hostname: _hostname, name: _name, ...fields } = JSON.parse(line)
    // JSON escapes line breaks, so text from a job cannot forge a log line.
    const message = JSON.stringify(String(msg)).slice(1, -1)
    const details = Object.keys(fields).length === 0 ? '' : ` ${JSON.stringify(fields)}`
    logger[LOG_METHODS[level / 10 - 1] ?? 'log'](message + details)
  }
  return createLogger(undefined, { write })
}
