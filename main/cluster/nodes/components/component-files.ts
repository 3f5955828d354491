import { rateLimitFlags, type RateLimit } from '../../../api/client/rate-limit.ts'
import { flagSettings, type Setting } from '../../../api/machinery/settings/settings.ts'
import { certificatesOf } from '../../../api/machinery/x509/certificate.ts'
import type { CertificateFiles } from '../../../api/machinery/x509/issue-files.ts'
import { parsePrivateKey, type PrivateKey } from '../../../api/machinery/x509/keys.ts'
import { FileError } from '../../../node/file-error.ts'
import { readPair } from '../../../node/kubelet/certificates/certificate-store.ts'
import { invalidYaml, readOwnFields, readOwnYaml } from '../../../node/kubelet/config/yaml-cache.ts'
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { absolutePath } from '../../../node/runtime/files/path.ts'
import type { ServerFiles } from '../../../control-plane/apiserver/audit/log-file.ts'
import { because } from '../../../kernel/failure-cause.ts'

const bundlePurposes: Readonly<Record<string, string>> = {
  '--client-ca-file': 'client-ca-bundle',
  '--requestheader-client-ca-file': 'request-header',
}

/**
 * A component's flags and the files they name, as its process sees them. Methods throw the error that the
 * component exits with, and return undefined for an unset flag.
 */
export class ComponentFiles {
  readonly flags: readonly Setting[]
  /** The process's files, with relative paths starting at its working directory. */
  readonly relative: ServerFiles

  constructor({ argv, files, cwd }: Pick<ProcessContext, 'argv' | 'files' | 'cwd'>) {
    this.flags = flagSettings(argv.slice(1))
    const at = (path: string): string => absolutePath(cwd, path)
    this.relative = {
      exists: (path) => files.exists(at(path)),
      readText: (path) => files.readText(at(path)),
      read: (path) => files.read(at(path)),
      write: (path, content, options) => files.write(at(path), content, options),
      makeDirectory: (path, options) => files.makeDirectory(at(path), options),
      rename: (from, to) => files.rename(at(from), at(to)),
      remove: (path) => files.remove(at(path)),
      list: (path) => files.list(at(path)),
    }
  }

  flag(name: string): string | undefined {
    return this.flags.findLast((each) => each.name === name)?.value || undefined
  }

  /** From `--kube-api-qps` and `--kube-api-burst`, or the flags with another prefix. */
  rateLimit(defaults: RateLimit, prefix?: string): RateLimit {
    return rateLimitFlags((name) => this.flag(`--${name}`), defaults, prefix)
  }

  read(path: string): string {
    try {
      return this.relative.readText(path)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      const failure = new Error(`open ${path}: ${error.message.toLowerCase()}`, { cause: error })
      throw because(failure, { reason: error.code === 'ENOENT' ? 'missing-file' : 'invalid-file', path })
    }
  }

  text(flag: string): string | undefined {
    const path = this.flag(flag)
    return path === undefined ? undefined : this.read(path)
  }

  /** The fields of the `--config` file. */
  fields(): readonly Setting[] {
    const text = this.text('--config')
    try {
      return text === undefined ? [] : readOwnFields(text)
    } catch (error) {
      throw because(error as Error, invalidYaml(this.flag('--config') ?? '', text ?? '', error))
    }
  }

  requireKind(path: string, kind: string): void {
    const config = readOwnYaml(this.read(path)) as { kind?: unknown } | null | undefined
    if (config?.kind !== kind)
      throw because(new Error(`error reading ${path}: expected kind ${kind}`), {
        reason: 'invalid-file',
        path,
        field: 'kind',
        known: [kind],
      })
  }

  /** A bundle of CA certificates, as PEM. */
  authorities(flag: string): string | undefined {
    const text = this.text(flag)
    if (text === undefined || certificatesOf(text).length > 0) return text
    const [path, purpose] = [this.flag(flag), bundlePurposes[flag]]
    const failure = purpose ? `error loading CA bundle for "${purpose}::${path}"` : `error reading ${path}`
    throw because(new Error(`${failure}: data does not contain any valid RSA or ECDSA certificates`), {
      reason: 'invalid-file',
      path: path ?? '',
    })
  }

  keyPair(certificateFlag: string, keyFlag: string): CertificateFiles | undefined {
    const [certificate, key] = [this.text(certificateFlag), this.text(keyFlag)]
    if (certificate === undefined && key === undefined) return undefined
    if (certificate === undefined || key === undefined)
      throw because(new Error(`${certificateFlag} and ${keyFlag} must be set together`), {
        reason: 'missing-setting',
        setting: key === undefined ? keyFlag : certificateFlag,
      })
    try {
      readPair(certificate, key)
    } catch (error) {
      throw because(error as Error, { reason: 'invalid-pair', settings: [certificateFlag, keyFlag] })
    }
    return { certificate, key }
  }

  privateKey(flag: string): PrivateKey | undefined {
    const text = this.text(flag)
    if (text === undefined) return undefined
    const key = parsePrivateKey(text)
    if (!key)
      throw because(
        new Error(
          `error reading private key file ${this.flag(flag)}: data does not contain a valid RSA or ECDSA private key`,
        ),
        { reason: 'invalid-file', path: this.flag(flag) ?? '' },
      )
    return key
  }
}
