// Loads a list of which the core sends one page at a time, as far as the user scrolls.

import { keepPreviousData, useInfiniteQuery } from "@tanstack/react-query";
import type { Call } from "../../api/generated";
import { poll, type ReplyOf } from "../../api/host";

/** `request` is that of the first page, which has at most `size` rows. */
export function usePages<C extends Call>(request: C, size: number, totalOf: (page: ReplyOf<C>) => number) {
  const query = useInfiniteQuery({
    queryKey: [request.call, request, "pages"],
    queryFn: ({ pageParam }) => poll<C>({ ...request, offset: pageParam }),
    initialPageParam: 0,
    getNextPageParam: (last, _, offset) => (offset + size < totalOf(last) ? offset + size : undefined),
    placeholderData: keepPreviousData,
  });
  const pages = query.data?.pages ?? [];
  const canLoad = query.hasNextPage && !query.isFetching && !query.isError;
  return { query, pages, first: pages.at(0), loadMore: canLoad ? query.fetchNextPage : undefined };
}
