/** Asks before a form or an Undo replaces a change that someone else has made in the meantime. */
import { ApiError } from '../requests.ts'
import { openDialog } from './dialog.tsx'
import { Text } from './text.tsx'

interface Change<Seen> {
  /** The values that the user saw. */
  readonly seen: Seen
  /** Sends the request with `seen` in its body. */
  readonly write: (seen: Seen) => Promise<void>
  readonly describe: (current: Seen) => string
  /** The label of the button that makes the change in spite of that. */
  readonly label: string
}

export async function askIfChanged<Seen>(change: Change<Seen>): Promise<void> {
  try {
    await change.write(change.seen)
  } catch (error) {
    if (!(error instanceof ApiError) || error.details.current === undefined) throw error
    const current = error.details.current as Seen
    openDialog({
      title: 'Replace a newer change?',
      body: (
        <>
          <Text as="p">{change.describe(current)}</Text>
          <p>Your change has not been made.</p>
        </>
      ),
      label: change.label,
      isDestructive: true,
      run: () => askIfChanged({ ...change, seen: current }),
    })
  }
}
