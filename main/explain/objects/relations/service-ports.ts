/** What a Service and its ports are for, as far as their names tell. */
import type { Service, ServicePort } from '../../../api/generated/types.ts'

const httpName = /(?:^|[-/.])(?:https?|http2|h2c|grpc|wss?|web|ui|api|rest)(?:$|-)/i
export const monitoringName = /metric|prom(?:etheus)?$|monitor|telemetry|pprof|health|probe|debug/i
const otherName =
  /(?:^|-)(?:postgres(?:ql)?|pg|mysql|mariadb|sql|db|redis|valkey|sentinel|mongo(?:db)?|memcached?|amqps?|epmd|kafka|nats|mqtts?|dns|smtps?|imaps?|ldaps?|ssh|ftp|gossip|memberlist|peer|raft|serf(?:lan|wan)?|cluster|replication|cql|syslog|nfs|mountd|rpcbind|portmap(?:per)?|smb|cifs|iscsi|sftp|tftp|pop3s?|submission|ntp|snmp|sip|rtmp|rtsp|stun|turn|vnc|rdp|statsd|carbon|zookeeper|thrift|stomp|bolt|(?:bit)?torrent|wireguard|openvpn)(?:$|-)/i
const otherPorts = [
  21, 22, 23, 25, 53, 110, 111, 139, 143, 389, 445, 465, 587, 636, 993, 2049, 20048, 1433, 1883, 2181, 3306, 4222, 5432,
  5672, 6379, 7946, 9042, 9092, 11211, 27017,
]

/** 2 for a port that says that it speaks HTTP, 1 for one that may, and 0 for one that does not. */
export function httpRank({ name, port, targetPort, protocol, appProtocol }: ServicePort): number {
  const names = [name, targetPort].filter((each) => typeof each === 'string')
  if ((protocol ?? 'TCP') !== 'TCP') return 0
  if (typeof appProtocol === 'string' && !/^tcp$/i.test(appProtocol)) return httpName.test(appProtocol) ? 2 : 0
  if (names.some((each) => httpName.test(each))) return 2
  return names.some((each) => otherName.test(each)) || otherPorts.includes(port) ? 0 : 1
}

export const isForPeers = ({ spec }: Service): boolean =>
  spec?.publishNotReadyAddresses === true && spec.clusterIP === 'None'

/** A port that is named for a protocol serves clients, wherever it points. */
const purposeOf = ({ name = '', targetPort }: ServicePort): unknown[] =>
  httpName.test(name) || otherName.test(name) ? [name] : [name, targetPort]

export const isForMonitoring = ({ metadata }: Service, port: ServicePort, workload: string | undefined): boolean =>
  (/-metrics$/.test(metadata.name) && metadata.name !== workload) ||
  purposeOf(port).some((each) => typeof each === 'string' && monitoringName.test(each))
