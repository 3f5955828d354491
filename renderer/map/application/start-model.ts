/** In a file of its own, which the window's tests replace. */
export function startModel(): Worker {
  return new Worker(new URL('./model.worker.ts', import.meta.url), { type: 'module', name: 'application' })
}
