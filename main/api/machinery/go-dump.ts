/**
 * Reproduces the dump that upstream hashes for an object, with Go's field names, types and zero values. A
 * pod-template-hash matches a real cluster's only if this dump is identical.
 */
import { formatQuantity, mustParseQuantity, type Quantity } from './quantity.ts'
import { mustSchemaOf, type Definition, type Field, type SchemaType, hasField } from './schema.ts'
import { defaultRelease } from './releases.ts'

/** Go field names that are not just the capitalized JSON name. */
const goNames: { readonly [jsonName: string]: string } = {
  metadata: 'ObjectMeta',
  uid: 'UID',
  apiVersion: 'APIVersion',
  apiGroup: 'APIGroup',
  ip: 'IP',
  os: 'OS',
  tty: 'TTY',
  dnsPolicy: 'DNSPolicy',
  dnsConfig: 'DNSConfig',
  serviceAccount: 'DeprecatedServiceAccount',
  httpGet: 'HTTPGet',
  httpHeaders: 'HTTPHeaders',
  tcpSocket: 'TCPSocket',
  grpc: 'GRPC',
  seLinuxOptions: 'SELinuxOptions',
  seLinuxChangePolicy: 'SELinuxChangePolicy',
  gmsaCredentialSpecName: 'GMSACredentialSpecName',
  gmsaCredentialSpec: 'GMSACredentialSpec',
  fsGroup: 'FSGroup',
  fsGroupChangePolicy: 'FSGroupChangePolicy',
  fsType: 'FSType',
  gcePersistentDisk: 'GCEPersistentDisk',
  awsElasticBlockStore: 'AWSElasticBlockStore',
  nfs: 'NFS',
  iscsi: 'ISCSI',
  rbd: 'RBD',
  cephfs: 'CephFS',
  fc: 'FC',
  storageos: 'StorageOS',
  csi: 'CSI',
  pdName: 'PDName',
  iqn: 'IQN',
  iscsiInterface: 'ISCSIInterface',
  chapAuthDiscovery: 'DiscoveryCHAPAuth',
  chapAuthSession: 'SessionCHAPAuth',
  endpoints: 'EndpointsName',
  pool: 'RBDPool',
  wwids: 'WWIDs',
  diskURI: 'DataDiskURI',
  sslEnabled: 'SSLEnabled',
  'RBDVolumeSource.monitors': 'CephMonitors',
  'RBDVolumeSource.image': 'RBDImage',
  'RBDVolumeSource.user': 'RadosUser',
}

/** Embedded structs, whose fields JSON inlines. Each one's field name is its type name. */
const embedded: { readonly [type: string]: string } = {
  Volume: 'VolumeSource',
  Probe: 'ProbeHandler',
  EphemeralContainer: 'EphemeralContainerCommon',
  ConfigMapVolumeSource: 'LocalObjectReference',
  SecretProjection: 'LocalObjectReference',
  ConfigMapProjection: 'LocalObjectReference',
  ConfigMapEnvSource: 'LocalObjectReference',
  SecretEnvSource: 'LocalObjectReference',
  ConfigMapKeySelector: 'LocalObjectReference',
  SecretKeySelector: 'LocalObjectReference',
}

const zeroTime = '{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}'

type Fields = { readonly [field: string]: unknown }

/**
 * Formats like spew's `%#v`, with sorted keys and without addresses. Empty values count as unset, as after protobuf
 * decoding. Times are always zero, because templates do not set them.
 */
export function goDump(definition: string, value: unknown): string {
  const schema = mustSchemaOf(definition)
  return `(${goTypeOf(schema.name)})${dumpStruct(schema, value as Fields | undefined)}`
}

/** `io.k8s.api.core.v1.PodSpec` → `v1.PodSpec`. */
function goTypeOf(definition: string): string {
  return definition.slice(definition.lastIndexOf('.', definition.lastIndexOf('.') - 1) + 1)
}

function dumpStruct({ name, fields }: Definition, value: Fields | undefined): string {
  const type = name.slice(name.lastIndexOf('.') + 1)
  const inner = embedded[type]
  const parts: string[] = []
  const inlined: string[] = []
  for (const field of fields.values()) {
    // Hashes must not change with the release, or an upgrade would rename ControllerRevisions.
    if (!hasField(defaultRelease, field)) continue
    const text = dumpField(type, field, value?.[field.name])
    if (inner === undefined || field.wire.length < 2) {
      parts.push(text)
      continue
    }
    if (inlined.length === 0) parts.push('')
    inlined.push(text)
  }
  return `{${parts.map((part) => (part === '' ? `${inner}:(v1.${inner}){${inlined.join(' ')}}` : part)).join(' ')}}`
}

function dumpField(owner: string, field: Field, value: unknown): string {
  const name =
    goNames[`${owner}.${field.name}`] ?? goNames[field.name] ?? field.name[0]!.toUpperCase() + field.name.slice(1)
  const pointer = field.pointer && field.type.is !== 'list' && field.type.is !== 'map'
  const type = `${pointer ? '*' : ''}${typeName(field, field.type)}`
  return `${name}:(${type})${pointer && value === undefined ? '<nil>' : dump(field.type, value)}`
}

function typeName(field: Field, type: SchemaType): string {
  switch (type.is) {
    case 'object':
      return goTypeOf(type.definition)
    case 'list':
      return `[]${typeName(field, type.items)}`
    case 'map':
      return type.values.is === 'scalar' && type.values.scalar === 'Quantity'
        ? 'v1.ResourceList'
        : `map[string]${typeName(field, type.values)}`
    case 'scalar':
      if (field.goType !== undefined) return field.goType
      return scalarTypes[type.scalar] ?? type.scalar
  }
}

const scalarTypes: { readonly [scalar: string]: string } = {
  boolean: 'bool',
  double: 'float64',
  Time: 'v1.Time',
  Quantity: 'resource.Quantity',
  IntOrString: 'intstr.IntOrString',
  FieldsV1: 'v1.FieldsV1',
}

function dump(type: SchemaType, value: unknown): string {
  switch (type.is) {
    case 'object':
      return dumpStruct(type.target, value as Fields | undefined)
    case 'list': {
      const items = (value ?? []) as readonly unknown[]
      return items.length === 0 ? '<nil>' : `[${items.map((item) => dump(type.items, item)).join(' ')}]`
    }
    case 'map': {
      const entries = Object.entries((value ?? {}) as Fields).sort(([a], [b]) => (a < b ? -1 : 1))
      return entries.length === 0
        ? '<nil>'
        : `map[${entries.map(([key, each]) => `${key}:${dump(type.values, each)}`).join(' ')}]`
    }
    case 'scalar':
      return dumpScalar(type.scalar, value)
  }
}

function dumpScalar(scalar: string, value: unknown): string {
  switch (scalar) {
    case 'string':
      return String(value ?? '')
    case 'boolean':
      return String(value ?? false)
    case 'Time':
      return zeroTime
    case 'IntOrString':
      return typeof value === 'string'
        ? `{Type:(intstr.Type)1 IntVal:(int32)0 StrVal:(string)${value}}`
        : `{Type:(intstr.Type)0 IntVal:(int32)${value ?? 0} StrVal:(string)}`
    case 'Quantity':
      return dumpQuantity(String(value ?? '0'))
    default:
      return String(value ?? 0)
  }
}

/**
 * The internal fields of a resource.Quantity parsed from its canonical string: an integer and a scale if they fit, and
 * the cached string if the parser recognizes it as canonical.
 */
function dumpQuantity(given: string): string {
  const quantity = mustParseQuantity(given)
  const text = formatQuantity(quantity)
  const { format } = quantity
  if (text === '0') return quantityOf(0n, 0, text, 'DecimalSI')
  const [, digits = '', suffix = ''] = /^-?(\d+)(.*)$/.exec(text)!
  const mantissa = BigInt(text.startsWith('-') ? `-${digits}` : digits)
  if (suffix.endsWith('i')) {
    const power = 10 * ('KMGTPE'.indexOf(suffix[0]!) + 1)
    if (15 - digits.length - Math.trunc((power * 3) / 10) - 1 < 0) return bigQuantity(quantity)
    return quantityOf(mantissa << BigInt(power), 0, mantissa % 8n === 0n ? '' : text, format)
  }
  return digits.length > 18 ? bigQuantity(quantity) : quantityOf(mantissa, decimalExponent(suffix), text, format)
}

function decimalExponent(suffix: string): number {
  const at = ['n', 'u', 'm', '', 'k', 'M', 'G', 'T', 'P', 'E'].indexOf(suffix)
  return at >= 0 ? 3 * at - 9 : Number(suffix.slice(1))
}

function quantityOf(value: bigint, scale: number, text: string, format: string): string {
  return `{i:(resource.int64Amount){value:(int64)${value} scale:(resource.Scale)${scale}} d:(resource.infDecAmount){Dec:(*inf.Dec)<nil>} s:(string)${text} Format:(resource.Format)${format}}`
}

/** An arbitrary-precision quantity in nano-units, as little-endian 64-bit words. */
function bigQuantity({ nano, format }: Quantity): string {
  const words: bigint[] = []
  for (let left = nano < 0n ? -nano : nano; left > 0n; left >>= 64n) words.push(left & 0xffffffffffffffffn)
  const dec = `{unscaled:(big.Int){neg:(bool)${nano < 0n} abs:(big.nat)[${words.join(' ')}]} scale:(inf.Scale)9}`
  return `{i:(resource.int64Amount){value:(int64)0 scale:(resource.Scale)0} d:(resource.infDecAmount){Dec:(*inf.Dec)${dec}} s:(string) Format:(resource.Format)${format}}`
}
