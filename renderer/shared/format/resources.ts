export function cpuText(millis: number): string {
  return millis % 1_000 === 0 ? String(millis / 1_000) : `${Math.round(millis)}m`
}

export function memoryText(bytes: number): string {
  if (bytes === 0) return '0'
  return bytes >= 2 ** 30 ? `${(bytes / 2 ** 30).toFixed(1)}Gi` : `${Math.round(bytes / 2 ** 20)}Mi`
}
