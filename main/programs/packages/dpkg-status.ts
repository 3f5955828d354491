export interface Package {
  readonly name: string
  /** `install ok installed`, or `hold ok installed` for a held package. */
  readonly status: string
  readonly version: string
  readonly description: string
}

export const statusText = ({ name, status, version, description }: Package): string =>
  `Package: ${name}\nStatus: ${status}\nPriority: optional\nSection: admin\nArchitecture: amd64\nVersion: ${version}\nDescription: ${description}\n`
