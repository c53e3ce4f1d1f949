/** The PostgreSQL migrations whose files were shortened or deleted after stores had applied them. */
import type { MigrationHistory } from '../../sql/migration.ts'

export const HISTORY: MigrationHistory = {
  baselineVersion: 6,
  breaking: ['0002-policies'],
  checksums: {
    // Release 0.1.0
    '0001-jobs': '8d3fed8ff27e52b6e0606f26cb4b0181ba6da9f15125980abdb4064c394865ea',
    '0002-policies': 'a53d3b16aa506f2cb6f6ac800d1c61e9c28edd9557ea21c10d7e4235628c55bd',
    '0003-workers': 'd3bd2e815aa3a49345878fc2c64e42f90128c6042e496a1c41dc078dd547ee89',
    '0004-job-log': '41720545805566548a51bdf3ad3bbd1a3a2952da78e2536e73d70551c7a179cc',
    '0005-archive-by-id': '850891e05a5e0e0f38331449345eb9984389aba9e33afc1caf0a6d91553c866d',
    '0006-readable-view': '98ccdb150070193f5e0e55347879a3d4360b3ed77ad21ad943f000cc5d344428',
    // Release 0.2.0
    '0007-types-aside': '9ae15512e02dbe5a485109a7c158db07856086878c81488d2f8a6550f8be12a3',
    '0008-left-out': 'e34d1609cf0a2c9c24704c847d0b3aa5592183e7dd9a4a8d1ad471870f3eff91',
    '0009-topics': '8b264bdc8f344783cba3544fc259a9b1e7eda744c237cf06aab9e834aa538b0d',
    '0010-schedules': 'c3f5cb9f9aced699a125636ef449d151731e6be66736f4ae999f03321c6bc4be',
    '0011-links': 'f21522b604da9643d5b8198cafa2e3eb9a503943365d77fa1331e1941886ab9f',
    '0012-series': 'cd5e5b57e0f41dd5830313b91e3aa3ce4993a452cedd544156cb981318bb8410',
    '0013-pauses': '5e7f655fd6504e7500a0594c8186b2046734b46ebec44c696c0bae6a8099f00f',
    '0014-timed': '665768945e18be66c7b1d45073638669877fb6129b4e751a4643a3261490774e',
    '0015-streams': 'c36f9fe97408459f3cbb25627a58de4c55fc89acbee9738f9a2e39e23972ae96',
    '0016-feed': '35568ccbaf62192f69fe80bd952b5bd3d9cc795499f34f2f0678f97a24fb411f',
    '0017-steps': '5b4e580c82085ef7bb81e8f6d5478cb013d8d39d7be0beb290b709a29dd560ef',
    '0018-feed-moves': '257a6a6e4b154e77f750735803af776a0855e74d45c9267ecc8a7ea964c167f4',
    '0019-event-write': '4fe1b1d03d39442b90480be5c061e901e4d2af6c102c84f53b6d9e3f68121165',
    '0020-step-take': '84b391b1c4731179f5d73004854fe36871d4f439e21e94a90056202d51b838c8',
    // Release 0.6.1
    '0021-archived-signals': '9ce48bd5e90afe9f4e74f352dbaf6b9ea362329ca8976affb1b9957e2c14ffff',
    '0022-consumers': 'c0fa9bb3ca466b31bc1d8f84f14a2aef700586967a9c3e70aaccdf2faf1dd2f4',
    '0023-key-flow': 'aa785cab0c2a383f89ba1d6976d3ac911553006381090856d6237ebb8e6615ab',
    '0024-deduplication': 'a6d5e8ce5edf03ce77c66cf438130ec6ffdff7a614ab58fb1042c8c72ad862c9',
    '0025-key-types': '99a41ba7f73677a827066fa43ed1453fbe48c550659164bad4899addaa08a5bb',
    '0026-live-output': 'bdf7e6bca605a9e2a879f4c0f66bb286b6ebd48ca973ee10ea6ba9d548b4567e',
    '0027-enqueue-function': '60a0d16937dbd273580510061953956dcb40e1a85f9da58f227aa1c5ecf4f42f',
    '0028-job-insert': 'd0a693d7ffd2b30c21cfa8b06379fecc42fab31317894487e8f171518063e7d7',
    '0029-shared-queue': '5ab7ed13c4c5a987bad0e201b1cd02260df2bee4c863434ebfa332b45064193d',
    '0030-batch-leases': '636b2f3bc7d80e5867a8241dbca76bf048ed69140fde6a9cf1395b63c0914da5',
    '0031-claim-lock': '44ab481ec77829816131da19ad452d4cea15ed656089e0bf1d6b42bb3f10b2e3',
    // Release 0.7.0
    '0033-enqueue-without-timeout': '444c62bb5ad0aef3b2ce42f50f86b9dbe7b3bb3badd7297662458c1fd5e2307a',
  },
}
