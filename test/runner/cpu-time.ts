import { afterAll } from 'vitest'

// A file's duration depends on what runs beside it. Its CPU time does not, but leaves out child processes.
const before = process.cpuUsage()
afterAll(({}, file) => {
  const { user, system } = process.cpuUsage(before)
  Object.assign(file.meta, { cpuMs: (user + system) / 1000 })
})
