import { Instance, PythonClass, Raised, Tuple, type Value } from './values.ts'

/** The built-in exception hierarchy. Each class is indented under its base class. */
const tree = `BaseException
 SystemExit
 KeyboardInterrupt
 GeneratorExit
 Exception
  StopIteration
  ArithmeticError
   ZeroDivisionError
   OverflowError
  AssertionError
  AttributeError
  EOFError
  ImportError
   ModuleNotFoundError
  LookupError
   IndexError
   KeyError
  NameError
   UnboundLocalError
  OSError
   FileExistsError
   FileNotFoundError
   IsADirectoryError
   NotADirectoryError
   PermissionError
   TimeoutError
   ConnectionError
    BrokenPipeError
    ConnectionRefusedError
    ConnectionResetError
  MemoryError
  RuntimeError
   NotImplementedError
   RecursionError
  SyntaxError
   IndentationError
  TypeError
  ValueError
   UnicodeDecodeError
  Warning
   DeprecationWarning
   UserWarning`

export const object = new PythonClass('object', [])

export const exceptions: ReadonlyMap<string, PythonClass> = (() => {
  const found = new Map<string, PythonClass>()
  const above: PythonClass[] = []
  for (const line of tree.split('\n')) {
    const depth = line.length - line.trimStart().length
    const made = new PythonClass(line.trim(), [above[depth - 1] ?? object])
    above[depth] = made
    found.set(made.name, made)
  }
  found.set('IOError', found.get('OSError')!)
  return found
})()

export const baseException = exceptions.get('BaseException')!

export function exceptionOf(kind: string | PythonClass, ...given: readonly Value[]): Instance {
  const instance = new Instance(typeof kind === 'string' ? exceptions.get(kind)! : kind)
  instance.attributes.set('args', new Tuple(given))
  return instance
}

export function raise(kind: string | PythonClass, ...given: readonly Value[]): never {
  throw new Raised(exceptionOf(kind, ...given))
}
