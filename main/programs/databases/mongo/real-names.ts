import { isListed } from '../missing-command.ts'
import { MissingFeature, type MongoError } from './mongo-error.ts'

/** The operators of MongoDB 8.3, without `$` and other than its internal ones. */
const operators = {
  'top-level query operator': 'alwaysFalse alwaysTrue jsonSchema sampleRate text where',
  'query operator': `
    all bitsAllClear bitsAllSet bitsAnyClear bitsAnySet elemMatch eq exists geoIntersects geoWithin gt gte in lt lte
    maxDistance minDistance mod ne near nearSphere nin not regex size type`,
  'update operator': 'addToSet bit currentDate inc max min mul pop pull pullAll push rename set setOnInsert unset',
  'aggregation stage': `
    addFields bucket bucketAuto changeStream changeStreamSplitLargeEvent collStats count currentOp densify documents
    facet fill geoNear graphLookup group indexStats limit listCatalog listClusterCatalog listLocalSessions
    listSampledQueries listSearchIndexes listSessions lookup match merge out planCacheStats project querySettings
    queryStats rankFusion redact replaceRoot replaceWith sample score scoreFusion search searchMeta set
    setWindowFields shardedDataDistribution skip sort sortByCount unionWith unset unwind vectorSearch`,
  accumulator: `
    accumulator addToSet avg bottom bottomN concatArrays count first firstN last lastN max maxN median mergeObjects
    min minN percentile push setUnion stdDevPop stdDevSamp sum top topN`,
  expression: `
    abs acos acosh add allElementsTrue and anyElementTrue arrayElemAt arrayToObject asin asinh atan atan2 atanh avg
    binarySize bitAnd bitNot bitOr bitXor bottom bottomN bsonSize ceil cmp concat concatArrays cond const convert cos
    cosh createObjectId createUUID currentDate dateAdd dateDiff dateFromParts dateFromString dateSubtract dateToParts
    dateToString dateTrunc dayOfMonth dayOfWeek dayOfYear degreesToRadians deserializeEJSON divide encStrContains
    encStrEndsWith encStrNormalizedEq encStrStartsWith eq exp expr filter first firstN floor function getField gt gte
    hash hexHash hour ifNull in indexOfArray indexOfBytes indexOfCP isArray isNumber isoDayOfWeek isoWeek isoWeekYear
    last lastN let literal ln log log10 lt lte ltrim map max maxN median mergeObjects meta millisecond min minN minute
    mod month multiply ne not objectToArray or percentile pow radiansToDegrees rand range reduce regexFind
    regexFindAll regexMatch replaceAll replaceOne reverseArray round rtrim second serializeEJSON setDifference
    setEquals setField setIntersection setIsSubset setUnion sigmoid similarityCosine similarityDotProduct
    similarityEuclidean sin sinh size slice sortArray split sqrt stdDevPop stdDevSamp strLenBytes strLenCP strcasecmp
    substr substrBytes substrCP subtract subtype sum switch tan tanh toArray toBool toDate toDecimal toDouble
    toHashedIndexKey toInt toLong toLower toObject toObjectId toString toUUID toUpper top topN trim trunc tsIncrement
    tsSecond type unsetField week year zip`,
}

/** The error for an operator that is missing here: a note if MongoDB has it, and otherwise MongoDB's own error. */
export function unknownOperator(kind: keyof typeof operators, name: string, error: MongoError): MongoError {
  return name.startsWith('$') && isListed(operators[kind], name.slice(1))
    ? new MissingFeature(`the MongoDB ${kind} ${name}`)
    : error
}

/** mongosh's helpers that are missing here, by the object that has them. */
export const missingHelpers = {
  db: `
    aggregate checkMetadataConsistency cloneCollection cloneDatabase commandHelp copyDatabase
    createEncryptedCollection createRole createView currentOp dropAllRoles dropAllUsers dropRole fsyncLock fsyncUnlock
    getLastError getLastErrorObj getLogComponents getProfilingStatus getReplicationInfo getRole getRoles
    grantPrivilegesToRole grantRolesToRole grantRolesToUser help hostInfo killOp listCommands logout
    printCollectionStats printReplicationInfo printSecondaryReplicationInfo printShardingStatus
    printSlaveReplicationInfo revokePrivilegesFromRole revokeRolesFromRole revokeRolesFromUser rotateCertificates
    serverBits serverBuildInfo serverCmdLineOpts setLogLevel setProfilingLevel setSecondaryOk sql updateRole watch`,
  collection: `
    analyzeShardKey checkMetadataConsistency compactStructuredEncryptionData configureQueryAnalyzer convertToCapped
    createSearchIndex createSearchIndexes dataSize dropSearchIndex exists explain getDB getIndexKeys getIndexSpecs
    getIndices getMongo getPlanCache getSearchIndexes getShardDistribution getShardLocation getShardVersion help
    hideIndex initializeOrderedBulkOp initializeUnorderedBulkOp isCapped latencyStats mapReduce reIndex
    renameCollection runCommand storageSize totalIndexSize totalSize unhideIndex updateSearchIndex validate watch`,
  cursor: `
    addOption allowDiskUse allowPartialResults close collation comment disableBlockWarnings explain help hint isClosed
    isExhausted max maxAwaitTimeMS maxScan min noCursorTimeout objsLeftInBatch oplogReplay readConcern returnKey
    showRecordId tailable`,
  rs: `
    addArb freeze help printReplicationInfo printSecondaryReplicationInfo printSlaveReplicationInfo reconfigForPSASet
    syncFrom`,
  Mongo: `
    bulkWrite close convertShardKeyToHashed getClientEncryption getCollection getDBs getKeyVault getReadConcern
    getReadPref getReadPrefMode getReadPrefTagSet getURI getWriteConcern isCausalConsistency setCausalConsistency
    setReadConcern setSlaveOk setWriteConcern startSession watch`,
  global: `
    BSONRegExp Code DBRef Decimal128 Double HexData Int32 MD5 MaxKey MinKey Mongo bsonsize cls convertShardKeyToHashed
    disableTelemetry enableTelemetry isInteractive passwordPrompt use version`,
  show: 'automationNotices log logs nonGenuineMongoDBCheck profile roles startupWarnings',
}
