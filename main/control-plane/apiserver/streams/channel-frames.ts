/** Converts between the WebSocket channels of exec and attach and the simulation's frames. */
import { encodeBase64, tryDecodeBase64 } from '../../../api/machinery/codec/base64.ts'
import type { StreamFrame } from '../../../api/contracts/kubelet-streams.ts'

/** A channel subprotocol. A message is either a channel byte and binary data, or a channel digit and base64 text. */
export interface ChannelProtocol {
  readonly name: string
  readonly base64: boolean
  /** Whether the error channel carries a Status (v4 and later) instead of a message. */
  readonly statusErrors: boolean
  /** Whether channel 255 can close another channel (v5). */
  readonly closes: boolean
}

/** In order of preference. */
export const channelProtocols: readonly ChannelProtocol[] = [
  { name: 'v5.channel.k8s.io', base64: false, statusErrors: true, closes: true },
  { name: 'v4.channel.k8s.io', base64: false, statusErrors: true, closes: false },
  { name: 'v4.base64.channel.k8s.io', base64: true, statusErrors: true, closes: false },
  { name: 'channel.k8s.io', base64: false, statusErrors: false, closes: false },
  { name: 'base64.channel.k8s.io', base64: true, statusErrors: false, closes: false },
]

const numbers = { stdin: 0, stdout: 1, stderr: 2, error: 3, resize: 4 } as const
const closeChannel = 255
const encoder = new TextEncoder()
const decoder = new TextDecoder()

/**
 * Encodes a frame as bytes, or as text for base64 protocols. Returns undefined for frames that are not sent to clients.
 */
export function encodeChannel(frame: StreamFrame, protocol: ChannelProtocol): Uint8Array | string | undefined {
  if (frame.channel !== 'stdout' && frame.channel !== 'stderr' && frame.channel !== 'error') return undefined
  return packChannel(
    numbers[frame.channel],
    frame.channel === 'error' ? encoder.encode(errorText(frame, protocol)) : frame.bytes,
    protocol,
  )
}

/** Encodes one channel's bytes as a message. */
export function packChannel(channel: number, bytes: Uint8Array, protocol: ChannelProtocol): Uint8Array | string {
  if (protocol.base64) return `${channel}${encodeBase64(bytes)}`
  const message = new Uint8Array(bytes.length + 1)
  message[0] = channel
  message.set(bytes, 1)
  return message
}

/** Splits a message into its channel and payload. Returns undefined if it is empty or malformed. */
export function unpackChannel(
  message: Uint8Array,
  protocol: ChannelProtocol,
): { readonly channel: number; readonly payload: Uint8Array } | undefined {
  if (message.length === 0) return undefined
  const payload = protocol.base64 ? tryDecodeBase64(decoder.decode(message.subarray(1))) : message.slice(1)
  return payload && { channel: protocol.base64 ? message[0]! - 48 : message[0]!, payload }
}

function errorText(frame: Extract<StreamFrame, { channel: 'error' }>, protocol: ChannelProtocol): string {
  if (protocol.statusErrors) return JSON.stringify(frame.status)
  return frame.status.status === 'Success' ? '' : (frame.status.message ?? '')
}

/** Decodes a client's message into a frame. Returns undefined for messages to ignore. */
export function decodeChannel(message: Uint8Array, protocol: ChannelProtocol): StreamFrame | undefined {
  const found = unpackChannel(message, protocol)
  if (!found) return undefined
  const { channel, payload } = found
  if (channel === closeChannel && protocol.closes)
    return payload[0] === numbers.stdin ? { channel: 'close', of: 'stdin' } : undefined
  if (channel === numbers.stdin) return { channel: 'stdin', bytes: payload }
  return channel === numbers.resize ? resizeFrame(payload) : undefined
}

/** Parses a terminal size such as `{"Width":80,"Height":24}`. */
export function resizeFrame(payload: Uint8Array): StreamFrame | undefined {
  try {
    const { Width: width, Height: height } = JSON.parse(decoder.decode(payload)) as {
      Width?: unknown
      Height?: unknown
    }
    return typeof width === 'number' && typeof height === 'number'
      ? { channel: 'resize', size: { width, height } }
      : undefined
  } catch {
    return undefined
  }
}
