/** Loads the code of an optional dialog or section. That fails if a deployment has changed its file name. */
export const loadOptional = () =>
  import('./optional-screens.ts').catch(() => {
    throw new Error('Could not load the dialog. Reload the page.')
  })
