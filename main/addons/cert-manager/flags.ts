/** The `--name=value` arguments of a cert-manager program. */
export class Flags {
  readonly #values = new Map<string, string[]>()
  /**
   * Accepted and ignored: verbosity and the ACME settings. An ACME issuer's status reports that it is not simulated.
   */
  readonly #known = new Set(['v', 'acme-http01-solver-image', 'max-concurrent-challenges'])

  constructor(argv: readonly string[]) {
    argv.forEach((word, index) => {
      const [, name, value] = /^--([^=]+)(?:=(.*))?$/s.exec(word) ?? []
      if (!name) return
      const next = argv[index + 1]
      const given = value ?? (next && !next.startsWith('-') ? next : 'true')
      this.#values.set(name, [...(this.#values.get(name) ?? []), given])
    })
  }

  all(name: string): string[] {
    this.#known.add(name)
    return this.#values.get(name) ?? []
  }

  get(name: string, fallback = ''): string {
    return this.all(name).at(-1) ?? fallback
  }

  /** The flags that the program has not read. */
  unused(): string[] {
    return [...this.#values.keys()].filter((name) => !this.#known.has(name)).map((name) => `--${name}`)
  }
}
