import { formatYaml } from '../../api/machinery/codec/yaml-format.ts'
import type { FileSystem } from '../../node/runtime/files/file-system.ts'

/** A CDI device, and the environment variables that it adds to containers. */
export interface NamedDevice {
  readonly name: string
  readonly env: readonly string[]
}

/** Container Device Interface (CDI) spec files, which the runtime reads to add devices to containers. */
export class DeviceFiles {
  readonly #files: FileSystem
  readonly #folder: string
  readonly #kind: string

  /** `kind` is the CDI vendor and class, such as `k8s.gpu.example.com/gpu`. */
  constructor(files: FileSystem, folder: string, kind: string) {
    this.#files = files
    this.#folder = folder
    this.#kind = kind
  }

  nameOf(device: string): string {
    return `${this.#kind}=${device}`
  }

  write(id: string, devices: readonly NamedDevice[]): void {
    // Device names that start with a digit require CDI 0.5.0.
    const cdiVersion = devices.some(({ name }) => /^\d/.test(name)) ? '0.5.0' : '0.3.0'
    const spec = {
      cdiVersion,
      containerEdits: {},
      devices: devices.map(({ name, env }) => ({ containerEdits: { env }, name })),
      kind: this.#kind,
    }
    this.#files.makeDirectory(this.#folder, { parents: true })
    this.#files.write(this.#path(id), formatYaml(spec))
  }

  remove(id: string): void {
    if (this.#files.exists(this.#path(id))) this.#files.remove(this.#path(id))
  }

  #path(id: string): string {
    return `${this.#folder}/${this.#kind.replace('/', '-')}_${id}.yaml`
  }
}
