/** Tests the deletion of blobs with the documented ACL, on a server that loses its data. */
import { connect } from 'holdfast'
import { expect, onTestFinished, test } from 'vitest'
import { retryUntil } from '../../../support/event.ts'
import { RedisServer } from '../../../support/servers/redis-server.ts'
import { BlobFolder, large } from '../../../support/suites/blobs/blob-folder.ts'
import { captureWarnings } from '../../../support/warnings.ts'
import { redisUser } from '../../servers/documented-grants.ts'

test('deletes the unused blobs of a producer that has outlived a flush', async () => {
  const server = await RedisServer.start()
  onTestFinished(() => server.stop())
  await server.command('ACL', 'SETUSER', ...redisUser('default').split(' '))
  const folder = new BlobFolder()
  const { logger, withCode } = captureWarnings()
  async function open() {
    const blobs = { ...folder.blobs, grace: 2_000 }
    const hf = await connect(`redis://holdfast:secret@127.0.0.1:${server.port}`, { blobs, logger })
    onTestFinished(() => hf.close())
    return hf
  }
  const producer = await open()
  await producer.enqueue('job', large('flushed'))
  await producer.maintain()
  await server.command('FLUSHALL')

  const hf = await open()
  await producer.remove((await producer.enqueue('job', large('removed'))).id)
  const { id } = await producer.enqueue('job', large('live'))
  await retryUntil(() => hf.maintain().then(() => folder.files().length <= 1 || undefined), 'the deletion')
  expect((await hf.get(id))?.input).toBe(large('live'))
  expect(withCode('BLOB_FOLDER_SHARED')).toEqual([])
})
