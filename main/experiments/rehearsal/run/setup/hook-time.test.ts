import { expect, test } from 'vitest'
import { waitSecondsOf } from './hook-time.ts'

test.each([
  [['/busybox/sleep', '10'], 10],
  [['/opt/tools/sleep', '1m'], 60],
  [['/app', 'sleep', '7.5s'], 7.5],
  [['python3', '-c', 'import time; time.sleep(15)'], 15],
  [['ruby', '-e', 'sleep 8'], 8],
  [['/nodejs/bin/node', '-e', 'setTimeout(() => process.exit(0), 12000)'], 12],
  [['python', '-c', 'import time; time.sleep(2 * 60)'], undefined],
  [['python', 'drain.py'], undefined],
  [['/wait-shutdown'], undefined],
])('the hook %j waits %j seconds', (command, seconds) => {
  expect(waitSecondsOf(command)).toBe(seconds)
})
