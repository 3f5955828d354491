import { startLabWorker } from './lab-worker.ts'

const port = startLabWorker()
void import('../shell/app/start.ts').then(({ startWindow }) => startWindow(port, '#app'))
