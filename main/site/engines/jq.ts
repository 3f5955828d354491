/** Prepares a worker for `programs/languages/jq/engine.cjs`. */
import { loadJq } from 'jq-wasm'
import wasm from 'jq-wasm/jq.wasm?url'
import { scope } from '../scope.ts'
import { compile, provideNode } from './environment.ts'
import { RerunningPort } from './rerunning-port.ts'

const parentPort = new RerunningPort((message) => scope.postMessage(message))
const workerData = { compiled: await compile(wasm), receive: () => parentPort.receive() }
provideNode({ worker_threads: { parentPort, workerData } }, { 'jq-wasm': { loadJq } })
scope.onmessage = ({ data }) => void parentPort.deliver(data as object)
