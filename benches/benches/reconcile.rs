//! Measures how long the container agent takes to plan for a host with ten containers for each workload, nearly all as
//! desired. Each policy runs on a host and on one ten times as large, side by side, so that their ratio shows linear time
//! on a busy machine too.
//!
//! Instructions of one plan, counted by callgrind (`--toggle-collect='*Policy::plan'`) in an optimised build:
//!
//! | policy    | 1,000 workloads, 10,000 containers | 10,000 workloads, 100,000 containers | ratio |
//! | --------- | ---------------------------------: | -----------------------------------: | ----: |
//! | published |                          5,440,602 |                           54,979,308 | 10.11 |
//! | steady    |                         12,261,121 |                          126,709,445 | 10.33 |

use criterion::{BenchmarkId, Criterion, Throughput, criterion_group, criterion_main};
use selvedge_benches::host::host;
use selvedge_reconcile::{Memory, Policy};
use std::hint::black_box;

fn reconcile(criterion: &mut Criterion) {
    for policy in Policy::ALL {
        let mut group = criterion.benchmark_group(format!("reconcile/{}", policy.name()));
        for workloads in [1_000, 10_000] {
            let (desired, actual) = host(policy, workloads);
            group.throughput(Throughput::Elements(actual.len() as u64));
            group.bench_function(BenchmarkId::from_parameter(workloads), |bencher| {
                bencher.iter(|| black_box(policy.plan(&desired, &actual, &Memory::default())));
            });
        }
        group.finish();
    }
}

criterion_group!(benches, reconcile);
criterion_main!(benches);
