/** Starts every worker of this page from a blob, because only those inherit its content security policy. */
export function confineWorkers(): void {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      const source = `import ${JSON.stringify(new URL(url, location.href))}`
      super(URL.createObjectURL(new Blob([source], { type: 'text/javascript' })), { ...options, type: 'module' })
    }
  }
}
