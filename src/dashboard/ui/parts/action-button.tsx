/** A button that reports errors in a toast. */
import { Button, type ButtonProps } from './button.tsx'
import { showError } from './toast.tsx'

export const ActionButton = (props: Omit<ButtonProps, 'onError'>) => <Button {...props} onError={showError} />
