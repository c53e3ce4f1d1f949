/** `9,104`. Whole numbers do without `Intl`, whose first use holds up a page or a process for tens of milliseconds. */
export const grouped = (value: number): string =>
  Number.isSafeInteger(value) ? String(value).replace(/\B(?=(\d{3})+$)/g, ',') : value.toLocaleString('en-US')
