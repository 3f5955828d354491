import { LabUsageError } from '../errors/usage-error.ts'

const dockerHub = 'https://registry-1.docker.io'
const githubContent = [
  'raw.githubusercontent.com',
  'release-assets.githubusercontent.com',
  'objects.githubusercontent.com',
  'codeload.github.com',
]

const kubernetesImages = [
  '*-docker.pkg.dev',
  'cdn.registry.k8s.io',
  'prod-registry-k8s-io-*.s3.dualstack.*.amazonaws.com',
  '767373bbdcb8270361b96548387bf2a9ad0d48758c35-eu-west-2.s3.dualstack.eu-west-2.amazonaws.com',
  'd39mqg4b1dx9z1.cloudfront.net',
]

/** Where well-known hosts send their downloads and token requests. `*` stands for a part of one DNS label. */
const knownRedirects: Readonly<Record<string, readonly string[]>> = {
  'k8s.io': ['kubernetes.io', 'raw.githubusercontent.com'],
  'kubernetes.io': ['raw.githubusercontent.com'],
  'dl.k8s.io': ['cdn.dl.k8s.io'],
  'github.com': githubContent,
  'charts.bitnami.com': ['repo.broadcom.com'],
  'registry-1.docker.io': [
    'auth.docker.io',
    'production.cloudflare.docker.com',
    'production.cloudfront.docker.com',
    'docker-images-prod.*.r2.cloudflarestorage.com',
  ],
  'registry.k8s.io': kubernetesImages,
  'k8s.gcr.io': ['registry.k8s.io', ...kubernetesImages, 'storage.googleapis.com'],
  'gcr.io': ['storage.googleapis.com'],
  'ghcr.io': ['pkg-containers.githubusercontent.com'],
  'quay.io': ['cdn*.quay.io'],
  'public.ecr.aws': ['*.cloudfront.net'],
  'mcr.microsoft.com': ['*.data.mcr.microsoft.com'],
}

/** An origin as a user writes it: `https://k8s.io`, `k8s.io` or `docker.io`. Throws LabUsageError. */
export function parseOrigin(text: string): string {
  const trimmed = String(text).trim()
  const url = webUrl(trimmed.includes('://') ? trimmed : `https://${trimmed}`)
  if (!url || url.href !== `${url.origin}/` || !/^([\w.-]+|\[.+\])$/.test(url.hostname))
    throw new LabUsageError(`"${text}" is not an origin; write it like https://k8s.io, without a path or wildcard`)
  return url.origin === 'https://docker.io' || url.origin === 'https://index.docker.io' ? dockerHub : url.origin
}

/** A mirror's base URL, without a final slash. Throws LabUsageError. */
export function parseMirrorUrl(text: string): string {
  const url = webUrl(text)
  if (!url || url.href !== url.origin + url.pathname)
    throw new LabUsageError('a mirror is an http:// or https:// URL without a query, user name or password')
  return url.href.replace(/\/+$/, '')
}

export function webUrl(text: string, base?: string): URL | undefined {
  const url = URL.canParse(text, base) ? new URL(text, base) : undefined
  return url?.protocol === 'https:' || url?.protocol === 'http:' ? url : undefined
}

export function redirectHostsOf(origin: string): readonly string[] {
  const { host } = new URL(origin)
  return Object.hasOwn(knownRedirects, host) ? knownRedirects[host]! : []
}

/** Whether consent for `allowed` covers a redirect between these origins. */
export function coversRedirect(allowed: string, from: string, to: string): boolean {
  return (from === allowed || isKnownTarget(allowed, from)) && isKnownTarget(allowed, to)
}

function isKnownTarget(allowed: string, origin: string): boolean {
  const [source, target] = [new URL(allowed), new URL(origin)]
  if (source.port !== target.port || (target.protocol === 'http:' && source.protocol === 'https:')) return false
  const withoutWww = (host: string): string => host.replace(/^www\./, '')
  if (withoutWww(source.hostname) === withoutWww(target.hostname)) return true
  const matches = (pattern: string): boolean =>
    new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '[a-z0-9-]*')}$`).test(target.hostname)
  return target.protocol === 'https:' && redirectHostsOf(allowed).some(matches)
}
