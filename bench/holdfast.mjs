// Re-exports the Holdfast build. bench/ is a separate package that holds the peers, so its files cannot import
// `holdfast` by name.
export * from '../dist/src/index.js'
