/** Typing into a pty and resizing it. Both do nothing between the shell's end and the report of its exit. */
import { writeSync } from 'node:fs'
import type { IPty } from 'node-pty'
import type { Backend } from './backend.ts'
import { PtyInput } from './pty-input.ts'

type Controls = Pick<Backend, 'write' | 'resize'>

export function unixControls(pty: Pick<IPty, 'fd' | 'on' | 'resize'>): Controls {
  const input = new PtyInput((data) => writeSync(pty.fd, data))
  let isClosed = false
  pty.on('close', () => {
    isClosed = true
    input.close()
  })
  return {
    write: (data) => input.write(data),
    resize({ columns, rows }) {
      // The descriptor's number may already belong to another file.
      if (!isClosed) pty.resize(columns, rows)
    },
  }
}

/** node-pty reports the exit only after it has drained the output, a second later. */
export function windowsControls(pty: Pick<IPty, '_agent' | 'write' | 'resize'>): Controls {
  const agent = pty._agent
  let isBroken = false
  // A write fails asynchronously, on a socket for which node-pty has no listener and no public event.
  agent?.inSocket.on('error', () => (isBroken = true))
  const isOver = (): boolean => isBroken || agent?.exitCode !== undefined
  return {
    write(data) {
      if (!isOver()) pty.write(data)
    },
    resize({ columns, rows }) {
      if (!isOver()) pty.resize(columns, rows)
    },
  }
}
