/** Notes for errors that come from a limit of the interpreter, and not from the script. */
import type { ProcessContext } from '../../../node/runtime/processes/program.ts'
import { builtInPackages } from './site-packages.ts'

const manual = 'differences.md#what-programs-lack'

const standardModules = `abc aifc antigravity argparse array ast asynchat asyncio asyncore atexit audioop base64
  bdb binascii bisect builtins bz2 cProfile calendar cgi cgitb chunk cmath cmd code codecs codeop collections
  colorsys compileall concurrent configparser contextlib contextvars copy copyreg crypt csv ctypes curses
  dataclasses datetime dbm decimal difflib dis distutils doctest email encodings ensurepip enum errno faulthandler
  fcntl filecmp fileinput fnmatch fractions ftplib functools gc genericpath getopt getpass gettext glob graphlib grp
  gzip hashlib heapq hmac html http idlelib imaplib imghdr imp importlib inspect io ipaddress itertools json keyword
  lib2to3 linecache locale logging lzma mailbox mailcap marshal math mimetypes mmap modulefinder multiprocessing
  netrc nis nntplib ntpath nturl2path numbers opcode operator optparse os ossaudiodev pathlib pdb pickle pickletools
  pipes pkgutil platform plistlib poplib posix posixpath pprint profile pstats pty pwd py_compile pyclbr pydoc
  pydoc_data pyexpat queue quopri random re readline reprlib resource rlcompleter runpy sched secrets select
  selectors shelve shlex shutil signal site smtpd smtplib sndhdr socket socketserver spwd sqlite3 sre_compile
  sre_constants sre_parse ssl stat statistics string stringprep struct subprocess sunau symtable sys sysconfig
  syslog tabnanny tarfile telnetlib tempfile termios textwrap this threading time timeit tkinter token tokenize
  tomllib trace traceback tracemalloc tty turtle turtledemo types typing unicodedata unittest urllib uu uuid venv
  warnings wave weakref webbrowser wsgiref xdrlib xml xmlrpc zipapp zipfile zipimport zlib zoneinfo`

const builtinNames = `ArithmeticError AssertionError AttributeError BaseException BaseExceptionGroup
  BlockingIOError BrokenPipeError BufferError BytesWarning ChildProcessError ConnectionAbortedError ConnectionError
  ConnectionRefusedError ConnectionResetError DeprecationWarning EOFError Ellipsis EncodingWarning EnvironmentError
  Exception ExceptionGroup False FileExistsError FileNotFoundError FloatingPointError FutureWarning GeneratorExit
  IOError ImportError ImportWarning IndentationError IndexError InterruptedError IsADirectoryError KeyError
  KeyboardInterrupt LookupError MemoryError ModuleNotFoundError NameError None NotADirectoryError NotImplemented
  NotImplementedError OSError OverflowError PendingDeprecationWarning PermissionError ProcessLookupError
  RecursionError ReferenceError ResourceWarning RuntimeError RuntimeWarning StopAsyncIteration StopIteration
  SyntaxError SyntaxWarning SystemError SystemExit TabError TimeoutError True TypeError UnboundLocalError
  UnicodeDecodeError UnicodeEncodeError UnicodeError UnicodeTranslateError UnicodeWarning UserWarning ValueError
  Warning ZeroDivisionError abs aiter all anext any ascii bin bool breakpoint bytearray bytes callable chr
  classmethod compile complex copyright credits delattr dict dir divmod enumerate eval exec exit filter float format
  frozenset getattr globals hasattr hash help hex id input int isinstance issubclass iter len license list locals
  map max memoryview min next object oct open ord pow print property quit range repr reversed round set setattr
  slice sorted staticmethod str sum super tuple type vars zip`

/** The attributes of the built-in types. */
const methodNames = `str.capitalize str.casefold str.center str.count str.encode str.endswith str.expandtabs
  str.find str.format str.format_map str.index str.isalnum str.isalpha str.isascii str.isdecimal str.isdigit
  str.isidentifier str.islower str.isnumeric str.isprintable str.isspace str.istitle str.isupper str.join str.ljust
  str.lower str.lstrip str.maketrans str.partition str.removeprefix str.removesuffix str.replace str.rfind
  str.rindex str.rjust str.rpartition str.rsplit str.rstrip str.split str.splitlines str.startswith str.strip
  str.swapcase str.title str.translate str.upper str.zfill list.append list.clear list.copy list.count list.extend
  list.index list.insert list.pop list.remove list.reverse list.sort tuple.count tuple.index dict.clear dict.copy
  dict.fromkeys dict.get dict.items dict.keys dict.pop dict.popitem dict.setdefault dict.update dict.values set.add
  set.clear set.copy set.difference set.difference_update set.discard set.intersection set.intersection_update
  set.isdisjoint set.issubset set.issuperset set.pop set.remove set.symmetric_difference
  set.symmetric_difference_update set.union set.update int.as_integer_ratio int.bit_count int.bit_length
  int.conjugate int.denominator int.from_bytes int.imag int.numerator int.real int.to_bytes float.as_integer_ratio
  float.conjugate float.fromhex float.hex float.imag float.is_integer float.real`

const has = (list: string, name: string): boolean => list.split(/\s+/).includes(name)

export const isStandardModule = (name: string): boolean => has(standardModules, name.split('.')[0]!)

const isBuiltIn = (name: string): boolean => isStandardModule(name) || builtInPackages.has(name.split('.')[0]!)

const syntax: readonly (readonly [RegExp, string])[] = [
  [/^match\s.*:$/, 'match statement'],
  [/^except\s*\*/, 'except* clause'],
  [/^type\s+\w+.*=|^(?:def|class)\s+\w+\[/, 'type parameter syntax'],
  [/\b\d+j\b/, 'complex number literal'],
  [/\S\s+async\s+for\b/, 'asynchronous comprehension'],
  [/^with\s*\(/, 'parenthesized with statement'],
]

/** `line` is the trimmed line of a syntax error. */
export function noteSyntax(context: ProcessContext, line: string): void {
  const feature = syntax.find(([pattern]) => pattern.test(line.slice(0, 300)))?.[1]
  if (feature) context.notSimulated(`Python's ${feature}`, 'it raises SyntaxError', { manual, fatal: true })
}

export function noteMetaclass(context: ProcessContext): void {
  context.notSimulated('a Python metaclass', 'the class is created without it', { manual })
}

/** For a function of the library that runs, but does less than Python's. */
export function noteStub(context: ProcessContext, name: string, instead: string): void {
  context.notSimulated(`Python's ${name}`, instead, { manual })
}

export function noteMissingModule(context: ProcessContext, name: string): void {
  // A missing submodule is noted only after its package has loaded.
  if (isStandardModule(name) || (name.includes('.') && isBuiltIn(name)))
    context.notSimulated(`the Python module ${name}`, 'it cannot be imported', { manual, fatal: true })
}

/** `error` is the last line of an uncaught exception's traceback. */
export function noteUncaught(context: ProcessContext, error: string): void {
  const note = (name: string): void =>
    context.notSimulated(`Python's ${name}`, 'only part of the library exists', { manual, fatal: true })
  const module = /^ModuleNotFoundError: No module named '([\w.]+)/.exec(error)?.[1]
  if (module) context.causes?.meet({ type: 'module', name: module })
  if (/^(?:ImportError|SyntaxError|AttributeError: module)/.test(error))
    context.causes?.meet({ type: 'language', name: 'python' })
  const [, owner, member] = /^AttributeError: module '([\w.]+)' has no attribute '(\w+)'/.exec(error) ?? []
  const [, imported, source] = /^ImportError: cannot import name '(\w+)' from '([\w.]+)'/.exec(error) ?? []
  const [, type, method] =
    /^AttributeError: '(str|list|tuple|dict|set|frozenset|int|float)' object has no attribute '(\w+)'/.exec(error) ?? []
  const name = /^NameError: name '(\w+)'/.exec(error)?.[1]
  if (owner && isBuiltIn(owner)) note(`${owner}.${member}`)
  if (source && isBuiltIn(source)) note(`${source}.${imported}`)
  if (method && has(methodNames, `${type === 'frozenset' ? 'set' : type}.${method}`)) note(`${type}.${method}`)
  if (name && has(builtinNames, name)) note(name)
}
