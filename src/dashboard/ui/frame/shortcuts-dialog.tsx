/** The dialog that lists all active keyboard shortcuts. */

import { activeShortcuts } from '../keys.ts'
import { openDialog } from '../parts/dialog.tsx'
import { Checkbox } from '../parts/form.tsx'
import { shortcuts } from '../settings.ts'

export function openShortcutsDialog(): void {
  openDialog({
    title: 'Keyboard shortcuts',
    body: (
      <>
        <dl class="keys">
          {Object.entries(activeShortcuts()).map(([key, { description }]) => (
            <div key={key}>
              <dt>
                {key.split(' ').map((keyName) => (
                  <kbd key={keyName}>{keyName === 'Escape' ? 'Esc' : keyName}</kbd>
                ))}
              </dt>
              <dd>{description}</dd>
            </div>
          ))}
        </dl>
        <Checkbox
          label="Enable single-key shortcuts"
          isChecked={shortcuts.value === 'on'}
          onChange={(isChecked) => (shortcuts.value = isChecked ? 'on' : 'off')}
        />
      </>
    ),
  })
}
