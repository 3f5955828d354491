/** Limits that Node cannot import, because they are in a component, in a module that needs a window, or in a thread's script. */
import { readFileSync } from 'node:fs'

/** Reads the number that stands for `#` in `text`. Throws unless the file has that text exactly once. */
function numberIn(file: string, text: string): number {
  const source = readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8').replaceAll('\r', '')
  const pattern = text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&').replace('#', '(\\d[\\d_]*)')
  const matches = [...source.matchAll(new RegExp(pattern, 'g'))]
  if (matches.length !== 1) throw new Error(`${file} has ${JSON.stringify(text)} ${matches.length} times, not once`)
  return Number(matches[0]![1]!.replaceAll('_', ''))
}

const postgres = 'main/programs/databases/postgres/engine.cjs'

export const unexported = {
  postgresMiB: numberIn(postgres, 'memoryBytesMax = # * 1_048_576\n'),
  postgresGrowthMiB: numberIn(postgres, 'growthBytesMax = # * 1_048_576\n'),
  postgresTemporaryMiB: numberIn(postgres, "temp_file_limit: '#MB'"),
  // The cap is compiled into jq's WebAssembly, so only jq's error message states it.
  jqMiB: numberIn('main/programs/languages/jq/jq.ts', ', # MiB of memory'),
  jqFlushBytes: numberIn('main/programs/languages/jq/engine.cjs', 'flushBytes = #\n'),
  lineStories: numberIn('renderer/shared/stores/line.ts', 'storiesMax = #\n'),
  logTail: numberIn('renderer/objects/inspector/logs/use-logs.ts', 'tailLines = #\n'),
  logStreams: numberIn('renderer/objects/inspector/logs/LogView.vue', 'streamsMax = #\n'),
  tabNodes: numberIn('renderer/dashboards/node/use-node-topics.ts', 'nodesMax = #\n'),
  lanes: numberIn('renderer/dashboards/picture/LanePicture.vue', 'pageSize = #\n'),
  deviceRequests: numberIn('renderer/dashboards/devices/DeviceLanes.vue', 'requestsMax = #\n'),
  devicePods: numberIn('renderer/dashboards/devices/RequestCells.vue', 'podsMax = #\n'),
  devices: numberIn('renderer/dashboards/devices/DeviceChips.vue', 'devicesMax = #\n'),
  panes: numberIn('renderer/shared/stores/terminals.ts', 'panesMax = #\n'),
  outputRows: numberIn('renderer/shell/terminal/blocks/output.ts', 'outputRowsMax = #\n'),
  commandDots: numberIn('renderer/shell/terminal/blocks/blocks.ts', 'blocksMax = #\n'),
  explainedWords: numberIn('main/explain/story/anatomy/line/line.ts', 'wordsMax = #\n'),
  explainedLine: numberIn('main/explain/story/anatomy/line/line.ts', 'lengthMax = #\n'),
  scrollback: numberIn('renderer/shell/terminal/TerminalScreen.vue', 'scrollback: #,'),
}
