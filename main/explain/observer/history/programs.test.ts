import { expect, test } from 'vitest'
import { mayChangeUnseen } from './programs.ts'

test.each([
  'swapon -a',
  'mount -a',
  'iptables -A INPUT -j DROP',
  'sysctl -w net.ipv4.ip_forward=0',
  'kill -9 412',
  'tee /proc/sys/net/ipv4/ip_forward',
])('%s may be the change that a search looks for', (line) => expect(mayChangeUnseen(line.split(' '))).toBe(true))

test.each([
  'iptables -t nat -nvL',
  'iptables -S',
  'sysctl -a',
  'crictl ps -a',
  'systemctl status kubelet',
  'ls -a',
  'pidof kubelet',
  'tee notes',
])('%s only reads', (line) => expect(mayChangeUnseen(line.split(' '))).toBe(false))
