package com.example.shop;

import java.util.List;
import org.apache.ibatis.annotations.Delete;
import org.apache.ibatis.annotations.Insert;
import org.apache.ibatis.annotations.Mapper;
import org.apache.ibatis.annotations.Select;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Profile;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** A delete after a check: removing an empty list cascades to a wish that was just added. */
interface Wishlists {

  void add(String list, String item);

  void removeIfEmpty(String list);

  @Mapper
  interface Table {
    @Insert("insert into wish (list, item) values (#{list}, #{item})")
    void add(String list, String item);

    @Select("select count(*) from wish where list = #{list}")
    int size(String list);

    @Delete("delete from wishlist where id = #{list}")
    void remove(String list);

    @Select("select id from wishlist where id = #{list} for update")
    List<String> lock(String list);
  }

  @Service
  @Profile("!repaired")
  class Faulty implements Wishlists {
    @Autowired Table wishlists;

    @Override
    public void add(String list, String item) {
      wishlists.add(list, item);
    }

    @Override
    @Transactional
    public void removeIfEmpty(String list) {
      if (wishlists.size(list) == 0) {
        wishlists.remove(list);
      }
    }
  }

  /** The check of an insert's foreign key waits for the lock on the list. */
  @Service
  @Profile("repaired")
  class Repaired implements Wishlists {
    @Autowired Table wishlists;

    @Override
    public void add(String list, String item) {
      wishlists.add(list, item);
    }

    @Override
    @Transactional
    public void removeIfEmpty(String list) {
      wishlists.lock(list);
      if (wishlists.size(list) == 0) {
        wishlists.remove(list);
      }
    }
  }
}
