/**
 * Formats a number with thousands separators: `9,104`. Integers avoid `Intl`, whose first use blocks for tens of
 * milliseconds.
 */
export const formatNumber = (value: number): string =>
  Number.isSafeInteger(value) ? String(value).replace(/\B(?=(\d{3})+$)/g, ',') : value.toLocaleString('en-US')
