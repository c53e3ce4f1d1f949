/** Mounts the dashboard in each framework, behind the application's own authentication and body parsers. */
import 'reflect-metadata'
import type { RequestListener, Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import { All, type CanActivate, Controller, type ExecutionContext, Module, Req, Res, UseGuards } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import express from 'express'
import fastify, { type FastifyRequest } from 'fastify'
import { connect, type Holdfast } from 'holdfast'
import { dashboard as expressDashboard } from 'holdfast/express'
import { dashboard as fastifyDashboard } from 'holdfast/fastify'
import { dashboard as honoDashboard } from 'holdfast/hono'
import { dashboard as koaDashboard } from 'holdfast/koa'
import { dashboard as nestDashboard } from 'holdfast/nest'
import { dashboard as nodeDashboard, toNodeHandler } from 'holdfast/node'
import { Hono } from 'hono'
import Koa from 'koa'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { gate, within } from '../../support/event.ts'
import { createServer } from '../../support/http-server.mjs'
import { printedKey } from '../../support/printed-key.ts'
import { ANNA, mayDo, userOf } from '../../support/servers/login.ts'

const WRITE = { 'content-type': 'application/json', 'x-holdfast': '1' }

type HasDashboard = Pick<Holdfast, 'dashboard'>
interface Running {
  readonly server: Server
  readonly stop?: () => Promise<unknown>
}

async function listening(listener: RequestListener): Promise<Running> {
  const server = createServer(listener)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  return { server }
}

async function nestController(hf: HasDashboard, prefix: string, path: string): Promise<Running> {
  const handler = nestDashboard(hf, { basePath: path, authorize: () => mayDo('anna') })
  class Guard implements CanActivate {
    canActivate(context: ExecutionContext): boolean {
      return userOf(context.switchToHttp().getRequest().headers.cookie) === 'anna'
    }
  }
  class Jobs {
    show(...args: Parameters<typeof handler>): void {
      handler(...args)
    }
  }
  // Apply the controller's decorators by hand.
  All(['', '*path'])(Jobs.prototype, 'show', Object.getOwnPropertyDescriptor(Jobs.prototype, 'show') ?? {})
  Req()(Jobs.prototype, 'show', 0)
  Res()(Jobs.prototype, 'show', 1)
  UseGuards(Guard)(Jobs)
  Controller(path)(Jobs)
  class App {}
  Module({ controllers: [Jobs] })(App)
  const app = await NestFactory.create(App, { logger: false })
  app.setGlobalPrefix(prefix)
  await app.listen(0, '127.0.0.1')
  return { server: app.getHttpServer(), stop: () => app.close() }
}

/** Each application mounts the dashboard at `/admin/jobs`. */
const FRAMEWORKS: Readonly<Record<string, (hf: HasDashboard) => Promise<Running>>> = {
  express: (hf) => {
    const app = express()
    app.use(express.json(), (req, _res, next) => {
      Object.assign(req, { user: userOf(req.headers.cookie) })
      next()
    })
    const admin = express.Router()
    admin.use('/jobs', expressDashboard(hf, { authorize: (_, req) => mayDo(req.user) }))
    app.use('/admin', admin)
    return listening(app)
  },
  fastify: async (hf) => {
    const app = fastify()
    app.decorateRequest('user', null)
    app.addHook('onRequest', async (request) => void Object.assign(request, { user: userOf(request.headers.cookie) }))
    app.register(fastifyDashboard(hf, { authorize: (_, request) => mayDo(request.user) }), {
      prefix: '/admin/jobs',
    })
    await app.listen({ port: 0, host: '127.0.0.1' })
    return { server: app.server, stop: () => app.close() }
  },
  hono: (hf) => {
    const app = new Hono<{ Variables: { user: string | null } }>()
    app.use(async (c, next) => {
      c.set('user', userOf(c.req.header('cookie')))
      if (c.req.method === 'POST') await c.req.json()
      await next()
    })
    app.all('/admin/jobs/*', honoDashboard(hf, { authorize: (_, c) => mayDo(c.get('user')) }))
    return listening(toNodeHandler(async (request, from) => app.fetch(request, from)))
  },
  koa: (hf) => {
    const app = new Koa()
    app.use(async (ctx, next) => {
      ctx.state.user = userOf(ctx.headers.cookie)
      if (ctx.method === 'POST') Object.assign(ctx.request, { body: JSON.parse(await text(ctx.req)) })
      await next()
    })
    app.use(koaDashboard(hf, { basePath: '/admin/jobs', authorize: (_, ctx) => mayDo(ctx.state.user) }))
    app.use((ctx) => {
      ctx.body = 'the application'
    })
    return listening(app.callback())
  },
  nest: (hf) => nestController(hf, '', '/admin/jobs'),
  'nest with a global prefix': (hf) => nestController(hf, 'admin', '/jobs'),
  // Nest's Fastify platform registers a controller method as a route, and passes it Fastify's request and reply.
  'nest in a Fastify route': async (hf) => {
    const app = fastify()
    const handler = nestDashboard<FastifyRequest>(hf, {
      basePath: '/jobs',
      authorize: (_, request) => mayDo(userOf(request.headers.cookie)),
    })
    for (const path of ['/admin/jobs', '/admin/jobs/*']) app.all(path, handler)
    await app.listen({ port: 0, host: '127.0.0.1' })
    return { server: app.server, stop: () => app.close() }
  },
  node: (hf) =>
    listening(
      nodeDashboard(hf, {
        basePath: '/admin/jobs',
        authorize: (_, incoming) => mayDo(userOf(incoming.headers.cookie)),
      }),
    ),
}

/** A stand-in for the dashboard that echoes the request. */
function echo(onExit: () => void): HasDashboard {
  return {
    dashboard:
      ({ basePath } = {}) =>
      async (request) => {
        const { url, signal } = request
        if (!url.endsWith('/slow')) return Response.json({ basePath, url, body: await request.text() })
        signal.addEventListener('abort', onExit)
        const body = new ReadableStream({ start: (controller) => controller.enqueue(Buffer.from('begun')) })
        return new Response(body, { headers: { 'content-type': 'text/event-stream' } })
      },
  }
}

it.each(Object.entries(FRAMEWORKS))('%s without authorize exchanges the key for a cookie', async (_name, start) => {
  const hf = await connect('memory:')
  const key = printedKey(() => hf.dashboard())
  const { server, stop } = await start({ dashboard: (options) => hf.dashboard({ ...options, authorize: undefined }) })
  onTestFinished(async () => {
    server.closeAllConnections()
    await (stop?.() ?? server.close())
    await hf.close()
  })
  const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}/admin/jobs`
  // The application's own login is not enough.
  const login = ANNA.cookie
  const get = (path: string, cookie = login) => fetch(base + path, { headers: { cookie }, redirect: 'manual' })
  expect((await get('/api/jobs')).status).toBe(403)
  const { headers } = await get(`?key=${key}`)
  expect(headers.get('location')).toBe('/admin/jobs')
  const [cookie, ...attributes] = (headers.get('set-cookie') ?? '').split('; ')
  expect(attributes).toEqual(['HttpOnly', 'SameSite=Strict', 'Path=/admin/jobs'])
  expect((await get('/api/jobs', `${login}; ${cookie}`)).status).toBe(200)
})

describe.each(Object.entries(FRAMEWORKS))('%s', (_name, start) => {
  let hf: Holdfast
  const running: Running[] = []
  const gone = gate()
  const [shown, echoed] = ['', '']
  const at = { shown, echoed }

  beforeAll(async () => {
    hf = await connect('memory:')
    running.push(await start(hf), await start(echo(gone.open)))
    const [first, second] = running.map(({ server }) => `http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    Object.assign(at, { shown: first, echoed: second })
  })
  afterAll(async () => {
    for (const { server, stop } of running) {
      server.closeAllConnections()
      await (stop?.() ?? new Promise((resolve) => server.close(resolve)))
    }
    await hf.close()
  })

  it('serves the page, its assets and the API at the mount path to authorized users', async () => {
    const base = `${at.shown}/admin/jobs`
    for (const path of ['', '/', '/queues/mail?since=2h']) {
      const response = await fetch(base + path, { headers: ANNA })
      expect(response.status, path).toBe(200)
      const page = await response.text()
      expect(page).toContain('<base href="/admin/jobs/">')
      const [, file] = /src="(assets\/[^"]+)"/.exec(page) ?? []
      expect((await fetch(`${base}/${file}`, { headers: ANNA })).status).toBe(200)
    }
    expect(await (await fetch(`${base}/api/session`, { headers: ANNA })).json()).toMatchObject({ name: 'anna' })
  })

  it('adds X-Forwarded-Prefix to the links of the page', async () => {
    const response = await fetch(`${at.shown}/admin/jobs/queues`, {
      headers: { ...ANNA, 'x-forwarded-prefix': '/billing' },
    })
    expect(await response.text()).toContain('<base href="/billing/admin/jobs/">')
  })

  it('compresses assets', async () => {
    const page = await (await fetch(`${at.shown}/admin/jobs`, { headers: ANNA })).text()
    const file = await fetch(`${at.shown}/admin/jobs/${/src="([^"]+)"/.exec(page)?.[1]}`, { headers: ANNA })
    expect(file.headers.get('content-encoding')).toBe('gzip')
    expect(await file.text()).toContain('Holdfast')
  })

  it('accepts writes only from its own origin', async () => {
    const post = async (origin: string): Promise<number> => {
      const headers = { ...ANNA, ...WRITE, origin, 'x-forwarded-host': 'other.example' }
      const body = JSON.stringify({ requestId: origin, paused: true })
      return (await fetch(`${at.shown}/admin/jobs/api/queues/mail`, { method: 'POST', headers, body })).status
    }
    expect([await post('http://other.example'), await post(at.shown)]).toEqual([403, 200])
  })

  it('answers a deeply nested body with 400', async () => {
    const { id } = await hf.enqueue('send', {})
    const body = `{"requestId":"deep","input":${'['.repeat(40_000)}${']'.repeat(40_000)}}`
    const headers = { ...ANNA, ...WRITE, origin: at.shown }
    const url = `${at.shown}/admin/jobs/api/jobs/${id}/replay`
    expect((await fetch(url, { method: 'POST', headers, body })).status).toBe(400)
  })

  it('rejects unauthorized users', async () => {
    for (const path of ['', '/api/session']) expect((await fetch(`${at.shown}/admin/jobs${path}`)).status).toBe(403)
  })

  it('passes on the full URL, and a body that a parser has already read', async () => {
    const body = JSON.stringify({ reason: 'provider down' })
    const headers = { ...ANNA, 'content-type': 'application/json' }
    const url = `${at.echoed}/admin/jobs/admin/jobs?a=1`
    const response = await fetch(url, { method: 'POST', headers, body })
    expect(await response.json()).toEqual({ basePath: '/admin/jobs', url, body })
  })

  it("aborts the request's signal when the client disconnects", async () => {
    const leaving = new AbortController()
    const response = await fetch(`${at.echoed}/admin/jobs/slow`, { headers: ANNA, signal: leaving.signal })
    await response.body?.getReader().read()
    leaving.abort()
    await within(gone.passed, 'the end of the request')
  })
})

it('koa passes other paths to the next middleware, even if they share a prefix', async () => {
  const { server } = await (FRAMEWORKS.koa as (hf: HasDashboard) => Promise<Running>)(echo(() => {}))
  const { port } = server.address() as AddressInfo
  for (const path of ['/', '/admin/jobsite'])
    expect(await (await fetch(`http://127.0.0.1:${port}${path}`)).text()).toBe('the application')
  await new Promise((resolve) => server.close(resolve))
})

it('fastify keeps the headers that hooks set', async () => {
  const hf = await connect('memory:')
  const app = fastify()
  onTestFinished(async () => void (await Promise.all([app.close(), hf.close()])))
  app.addHook('onRequest', async (_, reply) => void reply.headers({ 'x-request-id': 'r-1', vary: 'origin' }))
  app.addHook('onSend', async (_, reply) => void reply.header('set-cookie', 'session=renewed'))
  app.register(fastifyDashboard(hf, { authorize: () => 'read' }), { prefix: '/jobs' })
  const page = await app.inject('/jobs')
  const { headers } = await app.inject(`/jobs/${/src="([^"]+)"/.exec(page.body)?.[1]}`)
  expect(headers).toMatchObject({
    'x-request-id': 'r-1',
    'set-cookie': 'session=renewed',
    vary: 'origin, accept-encoding',
  })
})

it('express takes the origin from a trusted proxy without reading req.host, which Express 4 deprecates', async () => {
  const app = express().set('trust proxy', 'loopback')
  const host = vi.fn()
  Object.defineProperty(app.request, 'host', { get: host })
  const shown: HasDashboard = { dashboard: (options) => async () => Response.json(options?.origin) }
  const { server } = await listening(app.use(expressDashboard(shown)))
  onTestFinished(() => void server.close())
  const headers = { 'x-forwarded-host': 'ops.example.com:8443, inner', 'x-forwarded-proto': 'https' }
  const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, { headers })
  expect(await response.json()).toBe('https://ops.example.com:8443')
  expect(host).not.toHaveBeenCalled()
})
