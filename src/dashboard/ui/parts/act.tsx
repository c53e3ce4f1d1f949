/** The usual button: what goes wrong is told at the edge of the page. */
import { Button, type ButtonProps } from './button.tsx'
import { tellError } from './toast.tsx'

export const Act = (props: Omit<ButtonProps, 'onError'>) => <Button {...props} onError={tellError} />
