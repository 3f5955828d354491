import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { closesPort } from '../../preload/contract/settings.ts'
import type { PortPolicy } from '../control-plane/apiserver/authn/host-access.ts'
import { untrustedFile } from './storage-layout.ts'
import { readPortAccess, updatePortAccess, type PortAccess } from './port-access-file.node.ts'
import { portSetting, readSettings } from './stored-settings.node.ts'

const warning =
  "The lab's port accepts the cluster's tokens and certificates, so other users of this computer could use one that " +
  `they know or guess. To refuse them, use "Access from this computer" in Settings, or set "${portSetting}": true in settings.json.`

/** Reads its files at each question, because another process can change them while the lab runs. */
export class StoredPortPolicy implements PortPolicy {
  readonly #folder: string
  readonly #settingsPath: string
  readonly #warn: (message: string) => void
  /** What could not be saved, for example on a full disk. */
  #unsaved: PortAccess | undefined
  #hasWarned = false

  constructor(folder: string, settingsPath: string, warn: (message: string) => void) {
    this.#folder = folder
    this.#settingsPath = settingsPath
    this.#warn = warn
  }

  /** Gives a lab its policy at its first start with this file. */
  initialize(clusterCredentials: boolean): void {
    if (!readPortAccess(this.#folder) && !this.#isUntrusted())
      this.#save((access) => (access ? undefined : { clusterCredentials }))
  }

  acceptsClusterCredentials(): boolean {
    const access = readPortAccess(this.#folder) ?? this.#unsaved
    return access?.clusterCredentials === true && !this.#isUntrusted() && !this.#isRefusedBySetting()
  }

  warnOnce(): void {
    if (this.#hasWarned || !this.acceptsClusterCredentials()) return
    this.#hasWarned = true
    if (readPortAccess(this.#folder)?.warned) return
    this.#save((access = this.#unsaved) => (access?.clusterCredentials ? { ...access, warned: true } : undefined))
    this.#warn(warning)
  }

  #isUntrusted(): boolean {
    return existsSync(join(this.#folder, untrustedFile))
  }

  #isRefusedBySetting(): boolean {
    return closesPort(readSettings(this.#settingsPath).settings)
  }

  #save(change: (access?: PortAccess) => PortAccess | undefined): void {
    try {
      updatePortAccess(this.#folder, change)
    } catch {
      this.#unsaved = change(this.#unsaved)
    }
  }
}
