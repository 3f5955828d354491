import type { Fault } from './cluster.ts'

export function faultText(fault: Fault): string {
  switch (fault.type) {
    case 'powerOff':
      return `Power off ${fault.machine}`
    case 'powerOn':
      return `Power on ${fault.machine}`
    case 'partition':
      return `Partition ${fault.a} from ${fault.b}`
    case 'heal':
      return `Reconnect ${fault.a} to ${fault.b}`
    case 'freeze':
      return `Freeze ${fault.processId}`
    case 'thaw':
      return `Thaw ${fault.processId}`
    case 'kill':
      return `Kill ${fault.processId}`
    case 'terminateInstance':
      return `Terminate ${fault.instance}`
    case 'cloudTrouble':
      return fault.trouble.latencyMs || fault.trouble.errorRate ? 'Degrade the cloud API' : 'Restore the cloud API'
  }
}
