/** The SQLite migrations whose files were shortened or deleted after stores had applied them. */
import type { MigrationHistory } from '../../sql/migration.ts'

export const HISTORY: MigrationHistory = {
  baselineVersion: 4,
  breaking: ['0002-policies'],
  checksums: {
    // Release 0.1.0
    '0001-jobs': '2ce664a7ff9ab300ac5e2310d15eafccc221ff13a6f9d3b2eee1eb8d21c51fa7',
    '0002-policies': '6ae71cc3fcc2bf80135867fbf2a763ca0c2fcd95c11663e1be8914b256346818',
    '0003-workers': 'd95e86fab2d30241c9004983c0a427f570ab1aaf6fee98a73b8f926c58326884',
    '0004-job-log': '4067ce7545cd8440d421417a3cb2eb70b4611a3f8aa2d728c9c7c55814756ff7',
    // Release 0.2.0
    '0005-types-aside': 'dc5ad3ffb444f942145039de67fc2e221e9147a4f1ffb750d4ed05f49fd255d7',
    '0006-left-out': '686b71bced450b2bafa3639a600df79c719fed2b2e6379ed472de6a9d0baed4c',
    '0007-topics': 'd5c3634ca197fbc5449413c30eff35d69821f6712ee32597b4dccb4c7d4fc623',
    '0008-schedules': 'eb0b1c0f7f5470ffe74476f0162c3022e18e22efc7233328141af8fefb91f5d5',
    '0009-links': 'c5c15d8f35d0a6f8fbade1e791ad8761cdca180c2895e9abc280f44ccf26c78a',
    '0010-series': '2de720c494ff7cb9cea2e74250e1eb1241e3cb0a1eeec798c7c8132c01f8784d',
    '0011-pauses': '7d96966177da6b8d575fa76e59a6ad51564101323a465813fed1d3badd09a72d',
    '0012-timed': '9feedfddb42e396273acc626eec4e4c5aa4ebf09ed13aa9aea0bd4fce5265888',
    '0013-streams': '09b02651a491446e469a20294d16f0df51ab51d768d2902ab29759c11f1a98e3',
    '0014-feed': '0805db74c1cc954f480567322ac5d7048bfc8fbaa9fad3c6db5aeebbf2038bea',
    '0015-steps': 'e15114c61cf29b9e254031fa6a8468e5839b341eb308b2e53f8d5bc2940ce360',
    '0016-feed-moves': '2a25c083c1d03cbb784e3ddc1666ce6fb8a982bc3047fc7426129e3b0bed69bb',
    // Release 0.6.1
    '0017-consumers': 'e7161457b5c03b2353062c71f898dc22dad8999a937048e2fb6267744a042667',
    '0018-key-flow': 'c2f4dfeeec00e5bacd1bd2c7f7b67b59ffaa70cca1ac9323df184b3a4461de16',
    '0019-deduplication': '4fe336b702780175b2b5acae80d0185f8615b9044cb4823c9a829db4629251ea',
    '0020-key-types': 'a26d3733305c4461c1234d2a4b071cdd412811a8c19e26df1b98ec713d26bf08',
    '0021-live-output': '74f019fe1e42235d617cd2224184d2e7ace6fd25f2540add93471005999cf9bd',
  },
}
