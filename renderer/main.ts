import { startWindow } from './shell/app/start.ts'
import { openPort } from './shared/bridge/open-port.ts'

startWindow(openPort(), '#app')
