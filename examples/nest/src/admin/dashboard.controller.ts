import { All, Controller, Req, Res, UseGuards } from '@nestjs/common'
import type { Request, Response } from 'express'
import type { Holdfast } from 'holdfast'
import { dashboard, InjectHoldfast } from 'holdfast/nest'
import { AdminGuard } from './admin.guard'

@Controller('jobs')
@UseGuards(AdminGuard)
export class DashboardController {
  private readonly respond: (request: Request, response: Response) => void

  constructor(@InjectHoldfast() hf: Holdfast) {
    this.respond = dashboard(hf, { basePath: '/jobs', authorize: () => 'act' })
  }

  @All(['', '*path'])
  show(@Req() request: Request, @Res() response: Response) {
    this.respond(request, response)
  }
}
