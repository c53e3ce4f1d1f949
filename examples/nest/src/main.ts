import { Logger } from '@nestjs/common'
import { NestFactory } from '@nestjs/core'
import { AppModule } from './app.module'

async function bootstrap() {
  const app = await NestFactory.create(AppModule)
  // Without this call, SIGTERM ends the process before running jobs have finished.
  app.enableShutdownHooks()
  await app.listen(process.env.PORT ?? 3000, '127.0.0.1')
  Logger.log(`Listening on ${await app.getUrl()}`)
}
void bootstrap()
