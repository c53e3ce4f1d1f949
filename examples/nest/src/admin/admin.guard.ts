import { createHash, timingSafeEqual } from 'node:crypto'
import { type CanActivate, type ExecutionContext, Injectable, UnauthorizedException } from '@nestjs/common'
import type { Request, Response } from 'express'

const digest = (text: string) => createHash('sha256').update(text).digest()

/** HTTP basic authentication. Replace it with the guard of your application. */
@Injectable()
export class AdminGuard implements CanActivate {
  canActivate(context: ExecutionContext): boolean {
    const http = context.switchToHttp()
    const password = process.env.ADMIN_PASSWORD
    const expected = `Basic ${Buffer.from(`admin:${password}`).toString('base64')}`
    const { authorization = '' } = http.getRequest<Request>().headers
    if (password && timingSafeEqual(digest(authorization), digest(expected))) return true
    http.getResponse<Response>().setHeader('www-authenticate', 'Basic realm="jobs"')
    throw new UnauthorizedException()
  }
}
